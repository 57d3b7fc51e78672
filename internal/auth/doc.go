// Package auth describes the clients that authenticate to the engine, and their credentials.
package auth
