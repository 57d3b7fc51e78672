// Package deadconn tests HTTP transports against a connection that has died without being closed.
package deadconn
