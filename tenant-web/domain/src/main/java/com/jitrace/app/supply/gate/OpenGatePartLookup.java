package com.jitrace.app.supply.gate;

import com.jitrace.app.goods.recording.GateRequiredProducts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;

/** Tells the recording of movements which part numbers have an open gate and can therefore be received only there. */
@ApplicationScoped
public class OpenGatePartLookup implements GateRequiredProducts {

    private final GatePartNumberRepository gatePartNumberRepository;

    @Inject
    OpenGatePartLookup(GatePartNumberRepository gatePartNumberRepository) {
        this.gatePartNumberRepository = gatePartNumberRepository;
    }

    @Override
    public boolean any(Collection<String> products) {
        return !products.isEmpty() && gatePartNumberRepository.hasOpenGateFor(products);
    }
}
