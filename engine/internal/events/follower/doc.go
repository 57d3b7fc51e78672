// Package follower feeds journal records to the leader's background consumers, such as loyalty
// earnings. A record can be delivered again after a crash or failover, so handlers are idempotent.
//
//   - Records that share a Key are handled in order. Others run concurrently and share commits.
//   - A slow or failing record delays only those that share its keys, until they fill the window.
//   - A checkpoint never passes an unfinished record.
//   - Each consumer runs separately for each project or program, so a slow one delays no other.
//   - Records are read as stored. A handler that needs lines or metadata decrypts them itself.
package follower
