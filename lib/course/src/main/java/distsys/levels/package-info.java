/**
 * The course's levels of "You are the network". {@link distsys.levels.Levels} lists them. Each other class has a small model of one
 * lesson's protocol, and the levels that change one of its rules. Players read that code, in a column of about 45 characters.
 */
package distsys.levels;
