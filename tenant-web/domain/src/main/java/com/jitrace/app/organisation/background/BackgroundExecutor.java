package com.jitrace.app.organisation.background;

import java.util.concurrent.Executor;

/** Runs tasks after the answer was sent; in the product, on threads of the server. */
public interface BackgroundExecutor extends Executor {}
