// Package migrate converts the data of earlier releases before a node serves it, so that the rest of
// the engine has one log, in format 8 or later. See docs/adr/0098-migration.md.
//
// Every start runs every step. A step does nothing if the data does not need it, and a crash at any
// point leaves data that the next start finishes converting.
//
// History is not converted: the state machines replay old logs exactly, and read old records.
package migrate
