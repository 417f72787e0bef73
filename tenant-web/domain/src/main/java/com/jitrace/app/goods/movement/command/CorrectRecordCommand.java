package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import java.util.Optional;

/**
 * Corrects a certified submission of this organisation.
 */
public record CorrectRecordCommand(long submission, Optional<PlaceInput> where) implements MovementCommand {}
