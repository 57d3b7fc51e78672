package feature

// table is ordered by format. After an edit, run go generate to update the changelog.
var table = [count]Row{
	KeptCardExpiry: {
		Format: 9,
		Title:  "Bringing forward the end of a campaign that has gift cards",
		Before: "The request returns 503 `unavailable`",
	},
	ScopedTokens: {
		Format: 9,
		Title:  "The `scope` of a bearer token",
		Before: "A token has all the permissions of its key, and reports the scope `api`",
	},
	ProjectMembers: {
		Format: 9,
		Title:  "Users who are limited to some projects",
		Before: "Limiting a user, or inviting one through the management API, returns 503 `unavailable`",
	},
}
