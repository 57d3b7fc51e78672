// Package server runs a Scrip process: it validates the settings, prepares the data directory and
// its credentials, opens the engine, serves the API and ops ports, reloads and shuts down.
package server
