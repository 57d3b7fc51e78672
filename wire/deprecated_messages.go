package wire

// UsersLost is the v1.2.0 warning that an import resets a per-customer limit.
//
// Deprecated: Messages can be reworded. Compare ImportLost.Column with UsersColumn.
const UsersLost = "the list does not say who has used it, so these customers can use it again"
