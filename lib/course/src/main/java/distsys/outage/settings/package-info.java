/**
 * Incident 85: a Raft cluster whose servers all look healthy, but which cannot keep a working leader. Modelled on Cloudflare,
 * 2 November 2020.
 */
package distsys.outage.settings;
