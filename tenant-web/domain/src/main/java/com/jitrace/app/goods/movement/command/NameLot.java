package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.selection.Selection;

/**
 * Names the production lot of items that are released already, wherever they are.
 *
 * @param lot its printed label
 */
public record NameLot(Selection goods, String lot) implements MovementCommand {}
