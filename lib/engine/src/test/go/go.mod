module solutions

go 1.26 // not 1.27, because GoNodesTest compares its runs on both

require echo v0.0.0

replace echo => ../../../../../examples/go-echo
