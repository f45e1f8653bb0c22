/**
 * Chapter: many ask for the same.
 *
 * <p>A picture becomes famous, and in the moment before it is in any cache a thousand people ask for it. A proxy in front of the store
 * fetches it once and answers all of them: collapsed forwarding.
 *
 * <p>Cast: {@link distsys.algo.proxy.Forwarder}, a proxy that a subclass tells what to do; {@link distsys.algo.proxy.Backend}, a slow store
 * that sometimes fails; {@link distsys.algo.proxy.Viewer}, who asks.
 *
 * <p>Source: K. Matsudaira, "Scalable web architecture and distributed systems", in "The architecture of open source applications", volume
 * II, 2012, section "Proxies". Notebook: {@code 10-building-blocks}.
 */
package distsys.algo.proxy;
