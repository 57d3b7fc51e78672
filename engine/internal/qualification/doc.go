// Package qualification lists the offers that a customer can use on an order. It chooses, sorts and
// pages the candidates. A redemption.Qualifier evaluates each one alone against the original order,
// with the same limits, dates and rules as a redemption.
package qualification
