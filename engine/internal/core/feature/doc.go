// Package feature lists what needs a data format after 8, in which every node serves, and what happens
// before that format. The list is in table.go, and the changelog's is generated from it.
//
// A feature is active once the log has its format. It is available if it is active or this node may
// activate it. A single server may, on the first write that needs it. In a cluster, only an operator
// can, because that prevents a downgrade. Core.Features returns the available features, and a write that
// older nodes cannot read calls Core.Require, which activates one or fails.
//
// Some features have no caller, because catalog.Since and shard.Since derive the format from the command.
package feature
