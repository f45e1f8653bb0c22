/** Pictures that change over time: a scene draws any of its frames, and a flipbook shows the key frame and plays the rest. Internal. */
package distsys.see.scene;
