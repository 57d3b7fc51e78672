// Package feature lists which data format brings each feature, and what happens before it. The list is
// in table.go, and the format sections of the changelog are generated from it.
//
// A feature is active once the log has its format. It is available if it is active or this node may
// activate it. A single server may, on the first write that needs it. In a cluster, only an operator
// can, because that prevents a downgrade. Package core has both sets, and activates features:
//
//	Features        the available features; a write that older nodes cannot read must also Require
//	ActiveFeatures  the active features, for code that must not cause an upgrade
//	Require         activates a feature, or fails
//	TryActivate     activates a feature, or reports false so that the caller can fall back
//	RequireOrCheck  Require that activates nothing in a dry run
//	CheckWrite      the error that a write would get
//
// Some features have no caller, because the state machines check the format themselves, or
// catalog.Since and shard.Since derive it from the command.
package feature
