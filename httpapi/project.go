package httpapi

// getProject handles GET /v1/project.
func getProject(x *exchange) error {
	return x.respond(x.server.engine.Project(x.ctx, x.call))
}

// updateProject handles PUT /v1/project.
func updateProject(x *exchange) error { return handleBody(x, x.server.engine.UpdateProject) }
