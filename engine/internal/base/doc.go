// Package base opens a data directory, or makes it: the log, the catalog, the shards that it names, and the views
// over them. What it returns is all that a part of the engine stands on, so that each can be tried alone: see
// basetest.
//
//   - D1 A first start that broke off is finished by the next one.
//   - D2 What was committed is applied before anything is answered from it.
//   - D3 A directory that was restored stays as it is until its operator lets it go on.
//
// # Files
//
//	base.go       opens and closes everything, in order
//	bootstrap.go  what a first start makes: secret, project, first key
//	groups.go     opens the logs of the catalog and the shards
//	host.go       opens the log's store and the network
//	one_log.go    makes one log of the several that a backup has, and says when it does not
//	views.go      opens the lists, which follow the shards
package base
