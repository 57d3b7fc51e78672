// Runevents demonstrates event delivery. It starts Scrip, NATS JetStream and a webhook receiver on
// free ports, redeems a code and prints events until interrupted. Its data is temporary.
//
//	make run-events
package main
