/**
 * Incident 84: automation that leaves a DNS record empty and then cannot repair it. Modelled on DynamoDB, 19 and 20 October 2025.
 */
package distsys.outage.endpoint;
