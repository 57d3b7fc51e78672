// Package indexset has a bit set for positions among the redemptions of one order.
package indexset
