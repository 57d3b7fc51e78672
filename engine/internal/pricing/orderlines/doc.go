// Package orderlines converts the order of a request to the form that package discount prices, and tells
// merchandise from shipping, fees and gift cards.
package orderlines
