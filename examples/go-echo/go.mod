module echo

go 1.26 // not 1.27, because GoNodesTest compares its runs on both
