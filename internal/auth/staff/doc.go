// Package staff defines roles, permissions and credentials for team members and API keys. It is
// stateless: engine/internal/access stores members, and httpapi calls Role.May for every route.
//
// # Invariants
//
//   - ST1 Permissions are defined once, in the table in role.go. Routes, the console and the
//     documentation derive from it.
//   - ST2 VerifyPassword takes as long for a nonexistent member as for a wrong password.
//   - ST3 An authenticator code is accepted only once.
package staff
