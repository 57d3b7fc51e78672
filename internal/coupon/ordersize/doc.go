// Package ordersize bounds the offers of one order, including the tiers of sales. The bounds in package
// coupon are those of data formats 5 and 6.
package ordersize
