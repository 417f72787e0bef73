package com.jitrace.app.supply.gate;

import com.jitrace.app.goods.recording.GateOnlyProducts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;

/** Tells the recording of movements which part numbers have an open gate and can therefore be received only there. */
@ApplicationScoped
public class OpenGatePartLookup implements GateOnlyProducts {

    private final GatePartRepository gatePartRepository;

    @Inject
    OpenGatePartLookup(GatePartRepository gatePartRepository) {
        this.gatePartRepository = gatePartRepository;
    }

    @Override
    public boolean any(Collection<String> products) {
        return !products.isEmpty() && gatePartRepository.hasOpenGateFor(products);
    }
}
