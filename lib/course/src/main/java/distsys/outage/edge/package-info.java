/**
 * Incident 87: proxies that fail whenever their bot file is built from the wrong replica. Modelled on Cloudflare, 18 November 2025.
 */
package distsys.outage.edge;
