// Package rehearsal prepares and audits a load test of a shop's own sale, on a disposable copy of its data.
//
// Open enables the sale. Once the copy's clock has reached its start, Sale.Gather reads its codes and limits
// and returns a Crowd. Package bench sends that crowd's checkouts and records a Visit for each shopper.
// Crowd.Audit then compares what the shoppers were charged with the limits, and with the server's counters.
package rehearsal
