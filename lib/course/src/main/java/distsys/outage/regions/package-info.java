/**
 * Incident 83: a database that fails over to another region, and cannot safely return. Modelled on GitHub, 21 October 2018.
 */
package distsys.outage.regions;
