package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.legal.MapSettingService;
import com.jitrace.app.web.console.form.SaveResultMessages;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The operators' switch for maps. */
@Named
@RequestScoped
public class MapSettingBean {
    private final MapSettingService maps;
    private final SaveResultMessages saveResultMessages;

    @Inject
    MapSettingBean(MapSettingService maps, SaveResultMessages saveResultMessages) {
        this.maps = maps;
        this.saveResultMessages = saveResultMessages;
    }

    public @Nullable String showMaps(String shown) {
        maps.show(Boolean.parseBoolean(shown));
        return saveResultMessages.tell("legal", "legal.saved", List.of());
    }
}
