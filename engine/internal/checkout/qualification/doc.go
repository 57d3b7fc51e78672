// Package qualification lists the offers that a customer can use on an order. It chooses, sorts and
// pages the candidates. A Qualifier evaluates each one alone against the original order,
// with the same limits, dates and rules as a redemption. Product prices, the previews of campaigns and the
// overlaps of plans use the same evaluation.
package qualification
