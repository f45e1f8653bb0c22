// Ends the script that an engine sends. host is the card of a cluster view.

host.codePane = Pane(host, host.player);
