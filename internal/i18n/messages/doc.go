// Package messages holds text that several public packages share. It is internal because the value
// of an exported constant is part of the API and cannot be reworded. It also defines the keyed
// messages that the console translates.
package messages
