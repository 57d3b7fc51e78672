package httpapi

// listImportAnswers handles GET /v1/import-answers.
func listImportAnswers(x *exchange) error { return listAll(x, x.server.engine.ImportAnswers) }

// deleteImportAnswer handles DELETE /v1/import-answers/{answerId}.
func deleteImportAnswer(x *exchange) error { return deleteOne(x, x.server.engine.DeleteImportAnswer) }
