// Package shopsim generates a shop and its order lifecycles from a seed, as requests to the HTTP
// API. It has no model of pricing and no knowledge of clusters, so a workload can drive one healthy
// engine as well as the fault simulation in engine/test (`make sim`).
//
//	G1  A seed fixes the workload. Generation never reads a response.
//	G2  Any subsequence of the traffic is valid, so a failing workload can be shrunk. Requests refer
//	    to server-assigned IDs by name, and are skipped if the name was never bound.
//	G3  Two correct servers with the same clock give equal outcomes, provided that the driver awaits
//	    each operation's job and barriers before the next operation.
//	G4  Mutants rely on the steps and faults of certain seeds. Variations, seasons, interludes and
//	    scenarios therefore draw on other random streams, and add their operations to an existing step.
//
// An Accountant checks the amounts in one server's responses.
package shopsim
