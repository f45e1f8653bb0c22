/** The default file system in the tab: folders and files in memory. What lies on the desk is mirrored in the notebook's file browser. */
package distsys.tab.files;
