package httpapi

// getAsyncAction handles GET /v1/async-actions/{asyncActionId}.
func getAsyncAction(x *exchange) error { return readOne(x, x.server.engine.AsyncAction) }

// undoAsyncAction handles POST /v1/async-actions/{asyncActionId}/undo.
func undoAsyncAction(x *exchange) error { return readOne(x, x.server.engine.UndoJob) }

// cancelAsyncAction handles POST /v1/async-actions/{asyncActionId}/cancel.
func cancelAsyncAction(x *exchange) error { return readOne(x, x.server.engine.CancelJob) }

// listAsyncActions handles GET /v1/async-actions.
func listAsyncActions(x *exchange) error {
	q := x.query()
	page := q.page().Between(0, q.instant("end_date"))
	return handleQuery(x, q, page, x.server.engine.AsyncActions)
}
