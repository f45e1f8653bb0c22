/** What goes into the packs, and their format. This runs when the site is built, not in the tab. */
package distsys.tab.pack;
