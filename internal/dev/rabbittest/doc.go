// Package rabbittest runs RabbitMQ from the Debian packages in bin/system, on loopback and in a
// temporary directory.
package rabbittest
