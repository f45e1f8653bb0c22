/**
 * Incident 81: storage servers whose retries keep their metadata service overloaded. Modelled on DynamoDB, 20 September 2015.
 */
package distsys.outage.cells;
