package httpapi

// getProject handles GET /v1/project.
func getProject(x *exchange) error {
	return x.answer(x.server.engine.Project(x.ctx, x.call))
}

// updateProject handles PUT /v1/project.
func updateProject(x *exchange) error { return answered(x, x.server.engine.UpdateProject) }
