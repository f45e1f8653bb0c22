/**
 * Incident 82: emptied caches that cannot refill, because their misses overload the database. Modelled on Slack, 22 February 2022.
 */
package distsys.outage.chat;
